// The rules of .ci/lint/javascript. Paths start at the root of the repository.
const js = require("@eslint/js");
const globals = require("globals");

const pages = ["internal/class/server/page/*.js", "internal/lecture/web/page/*.js", ".ci/site/assets/*.js"];

module.exports = [
  js.configs.recommended,
  // `const { a, ...rest } = all` is the way to leave a out.
  { rules: { "no-unused-vars": ["error", { ignoreRestSiblings: true }] } },
  { files: pages, languageOptions: { globals: globals.browser } },
  { ignores: pages, languageOptions: { sourceType: "commonjs", globals: globals.node } },
  // A starter provides functions and parameters for code that the learner has yet to write.
  { files: ["labs/*/*/implement/starter/*.js"], rules: { "no-unused-vars": "off" } },
];
