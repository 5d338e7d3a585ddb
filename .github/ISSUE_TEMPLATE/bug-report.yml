name: Bug report
description: Report a crash, a wrong finding, or a program that behaves differently when it is traced.
body:
  - type: textarea
    id: result
    attributes:
      label: What happened, and what did you expect?
      description: Paste the message or the finding. If your program fails, say whether it also fails without tracing.
    validations:
      required: true
  - type: textarea
    id: steps
    attributes:
      label: Steps to reproduce
      description: Give the command or the steps in VS Code, and the smallest program that shows the problem.
    validations:
      required: true
  - type: input
    id: version
    attributes:
      label: Version of Trace Concurrency
      description: Run `trace-concurrency --version`, or see the page of the extension in VS Code. For 0.1.0, add the commit if you know it.
    validations:
      required: true
  - type: input
    id: environment
    attributes:
      label: Environment
      description: Name your operating system, your version of Node.js and, for the extension, your version of VS Code.
    validations:
      required: true
  - type: textarea
    id: trace
    attributes:
      label: Trace
      description: >-
        If you can, paste the output of `trace-concurrency info TRACE`, or attach the trace as a ZIP file. Check both first, because a
        trace contains the name of your machine, command lines, paths, console output, error messages and the names of messages.
