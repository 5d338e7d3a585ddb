// Types of the syntax tree, limited to the fields that the transformer reads, and functions that test them.

export interface Node {
  readonly type: string;
  /** UTF-16 offsets in the source. */
  readonly start: number;
  readonly end: number;
}

type Maybe<T> = T | null | undefined;

export interface FunctionParts {
  readonly async: boolean;
  readonly generator: boolean;
  readonly id?: Maybe<NodeOf<'Identifier'>>;
  readonly key?: Node;
  readonly computed?: boolean;
  readonly static?: boolean;
  readonly kind?: string;
  readonly decorators?: Maybe<readonly Node[]>;
  readonly params: readonly Node[];
  readonly body: Maybe<Node>;
}

interface ClassParts {
  readonly id: Maybe<NodeOf<'Identifier'>>;
  readonly decorators?: Maybe<readonly Node[]>;
  readonly superClass: Maybe<Node>;
  readonly body: NodeOf<'ClassBody'>;
}

interface PropertyParts {
  readonly key: Node;
  readonly value: Maybe<Node>;
  readonly computed?: boolean;
  readonly static?: boolean;
  readonly abstract?: boolean;
  readonly decorators?: Maybe<readonly Node[]>;
  readonly typeAnnotation?: Maybe<Node>;
}

interface CallParts {
  readonly callee: Node;
  readonly arguments: readonly Node[];
}

interface MemberParts {
  readonly object: Node;
  readonly property: Node;
  readonly computed: boolean;
}

interface ExpressionParts {
  readonly expression: Node;
}

interface StatementsParts {
  readonly body: readonly Node[];
}

/** The fields of each node type, in addition to those of {@link Node}. */
interface Syntax {
  ArrowFunctionExpression: FunctionParts;
  AssignmentExpression: { readonly left: Node; readonly right: Node; readonly operator: string };
  AssignmentPattern: { readonly left: Node; readonly right: Node };
  ArrayExpression: { readonly elements: readonly Maybe<Node>[] };
  ArrayPattern: { readonly elements: readonly Maybe<Node>[] };
  AwaitExpression: { readonly argument: Node };
  BinaryExpression: { readonly left: Node; readonly right: Node; readonly operator: string };
  BooleanLiteral: { readonly value: boolean };
  BlockStatement: { readonly body: readonly Node[]; readonly directives: readonly Node[] };
  BreakStatement: { readonly label: Maybe<Node> };
  CallExpression: CallParts;
  CatchClause: { readonly param: Maybe<Node>; readonly body: NodeOf<'BlockStatement'> };
  ClassAccessorProperty: PropertyParts;
  ClassBody: { readonly body: readonly Node[] };
  ClassDeclaration: ClassParts;
  ClassExpression: ClassParts;
  ClassMethod: FunctionParts;
  ClassPrivateMethod: FunctionParts;
  ClassPrivateProperty: PropertyParts;
  ClassProperty: PropertyParts;
  ConditionalExpression: { readonly test: Node; readonly consequent: Node; readonly alternate: Node };
  ContinueStatement: { readonly label: Maybe<Node> };
  Decorator: ExpressionParts;
  DoWhileStatement: { readonly test: Node; readonly body: Node };
  EmptyStatement: object;
  ExportDefaultDeclaration: { readonly declaration: Node };
  ExportNamedDeclaration: { readonly declaration: Maybe<Node>; readonly exportKind?: string };
  ExpressionStatement: ExpressionParts;
  ForInStatement: { readonly left: Node };
  ForOfStatement: { readonly left: Node; readonly right: Node; readonly body: Node; readonly await: boolean };
  ForStatement: { readonly init: Maybe<Node>; readonly test: Maybe<Node>; readonly update: Maybe<Node>; readonly body: Node };
  FunctionDeclaration: FunctionParts;
  FunctionExpression: FunctionParts;
  Identifier: { readonly name: string; readonly typeAnnotation?: Maybe<Node>; readonly decorators?: Maybe<readonly Node[]> };
  IfStatement: { readonly test: Node; readonly consequent: Node; readonly alternate: Maybe<Node> };
  ImportDeclaration: {
    readonly phase?: 'source' | 'defer' | null;
    readonly source: NodeOf<'StringLiteral'>;
    readonly specifiers: readonly NodeOf<ImportSpecifierType>[];
    readonly importKind?: Maybe<string>;
  };
  ImportDefaultSpecifier: { readonly local: NodeOf<'Identifier'> };
  ImportNamespaceSpecifier: { readonly local: NodeOf<'Identifier'> };
  ImportSpecifier: { readonly local: NodeOf<'Identifier'>; readonly imported: Node; readonly importKind?: Maybe<string> };
  JSXIdentifier: { readonly name: string };
  LabeledStatement: { readonly label: Node; readonly body: Node };
  LogicalExpression: { readonly left: Node; readonly right: Node; readonly operator: string };
  MemberExpression: MemberParts;
  MetaProperty: { readonly meta: NodeOf<'Identifier'> };
  NewExpression: CallParts;
  NullLiteral: object;
  NumericLiteral: { readonly value: number };
  ObjectExpression: { readonly properties: readonly Node[] };
  ObjectMethod: FunctionParts;
  ObjectPattern: { readonly properties: readonly Node[]; readonly typeAnnotation?: Maybe<Node> };
  ObjectProperty: { readonly key: Node; readonly value: Node; readonly computed: boolean; readonly shorthand: boolean };
  OptionalCallExpression: CallParts;
  OptionalMemberExpression: MemberParts;
  ParenthesizedExpression: ExpressionParts;
  PrivateName: { readonly id: NodeOf<'Identifier'> };
  Program: { readonly body: readonly Node[]; readonly sourceType: string };
  RestElement: { readonly argument: Node };
  ReturnStatement: { readonly argument: Maybe<Node> };
  SequenceExpression: { readonly expressions: readonly Node[] };
  StaticBlock: StatementsParts;
  StringLiteral: { readonly value: string };
  SwitchStatement: {
    readonly discriminant: Node;
    readonly cases: readonly { readonly test: Maybe<Node>; readonly consequent: readonly Node[] }[];
  };
  TaggedTemplateExpression: { readonly tag: Node };
  TemplateLiteral: { readonly quasis: readonly { readonly value: { readonly cooked: string } }[]; readonly expressions: readonly Node[] };
  ThisExpression: object;
  ThrowStatement: { readonly argument: Node };
  TryStatement: { readonly block: Node; readonly handler: Maybe<Node>; readonly finalizer: Maybe<Node> };
  TSAsExpression: ExpressionParts;
  TSEnumDeclaration: {
    readonly id: NodeOf<'Identifier'>;
    readonly body: { readonly start: number; readonly members: readonly NodeOf<'TSEnumMember'>[] };
  };
  TSEnumMember: { readonly id: NodeOf<'Identifier' | 'StringLiteral'>; readonly initializer: Maybe<Node> };
  TSExportAssignment: ExpressionParts;
  TSExternalModuleReference: ExpressionParts;
  TSImportEqualsDeclaration: { readonly id: NodeOf<'Identifier'>; readonly importKind?: string; readonly moduleReference: Node };
  TSModuleBlock: StatementsParts;
  TSModuleDeclaration: { readonly id: Node; readonly body: NodeOf<'TSModuleBlock'>; readonly kind: string };
  TSNonNullExpression: ExpressionParts;
  TSParameterProperty: { readonly parameter: Node; readonly decorators?: Maybe<readonly Node[]> };
  TSQualifiedName: { readonly left: Node; readonly right: NodeOf<'Identifier'> };
  TSSatisfiesExpression: ExpressionParts;
  TSTypeAssertion: { readonly typeAnnotation: Node; readonly expression: Node };
  UnaryExpression: { readonly operator: string; readonly argument: Node };
  UpdateExpression: { readonly operator: string; readonly argument: Node };
  VariableDeclaration: { readonly kind: string; readonly declarations: readonly NodeOf<'VariableDeclarator'>[] };
  VariableDeclarator: { readonly id: Node; readonly init: Maybe<Node> };
  WhileStatement: { readonly test: Node; readonly body: Node };
  WithStatement: object;
  YieldExpression: { readonly argument: Maybe<Node>; readonly delegate: boolean };
}

type ImportSpecifierType = 'ImportSpecifier' | 'ImportDefaultSpecifier' | 'ImportNamespaceSpecifier';

export type NodeType = keyof Syntax;
export type FunctionNode = Node & FunctionParts;
export type CallNode = NodeOf<'CallExpression' | 'OptionalCallExpression' | 'NewExpression'>;
export type NodeOf<Type extends NodeType> = Type extends NodeType ? Node & Syntax[Type] & { readonly type: Type } : never;

/** The types are separate parameters, because an array for each call would be a large part of the transformer's time. */
export function is<Type extends NodeType>(node: Maybe<Node>, a: Type, b?: Type, c?: Type, d?: Type, e?: Type): node is NodeOf<Type> {
  if (node === null || node === undefined) return false;
  const { type } = node;
  if (type === a) return true;
  if (b === undefined) return false;
  return type === b || (c !== undefined && (type === c || (d !== undefined && (type === d || (e !== undefined && type === e)))));
}

export function isFunction(node: Node): node is FunctionNode {
  return isFunctionType(node.type);
}

export function isFunctionType(type: string): boolean {
  return (
    type === 'FunctionDeclaration' ||
    type === 'FunctionExpression' ||
    type === 'ArrowFunctionExpression' ||
    type === 'ObjectMethod' ||
    type === 'ClassMethod' ||
    type === 'ClassPrivateMethod'
  );
}

const erasedTypes: ReadonlySet<string> = new Set([
  ...['TSInterfaceDeclaration', 'TSTypeAliasDeclaration', 'TSDeclareFunction', 'TSDeclareMethod', 'TSIndexSignature'],
  'TSNamespaceExportDeclaration',
]);

/** Whether type stripping removes the whole node. */
export function isErased(node: Node): boolean {
  const { type } = node;
  if (type === 'Identifier' || type === 'MemberExpression' || type === 'CallExpression') return false;
  return erasedTypes.has(type) || (node as { readonly declare?: boolean }).declare === true;
}

/** Removes parentheses and type operators around an expression. JavaScript looks through them to name an anonymous function. */
export function unwrap(node: Node): Node {
  let inner = node;
  while (is(inner, 'ParenthesizedExpression', 'TSAsExpression', 'TSSatisfiesExpression', 'TSNonNullExpression', 'TSTypeAssertion')) {
    inner = inner.expression;
  }
  return inner;
}

const trivia = /(?:\s|\/\/.*|\/\*[\s\S]*?\*\/)*/y;

/** The offset of the first character at or after `at` that is neither white space nor part of a comment. */
export function skipTrivia(source: string, at: number): number {
  trivia.lastIndex = at;
  trivia.exec(source);
  return trivia.lastIndex;
}
