// Loads the parser of SQL at its first use, because building its grammar would delay every report.

/** @param {string} sql @returns {import('pgsql-ast-parser').Statement[]} */
exports.parseSql = (sql) => require('pgsql-ast-parser').parse(sql);
