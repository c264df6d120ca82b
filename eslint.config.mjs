// For the page in the browser and for kits; .ci/lint runs it.
import css from '@eslint/css';
import js from '@eslint/js';
import globals from 'globals';

export default [
  { files: ['**/*.js', '**/*.mjs'], ...js.configs.recommended },
  { files: ['**/*.css'], language: 'css/css', ...css.configs.recommended },
  {
    files: ['**/*.css'],
    rules: {
      'css/no-invalid-properties': ['error', { allowUnknownVariables: true }], // the scripts set some
      'css/use-baseline': ['error', { allowProperties: ['accent-color', 'user-select'], available: 'newly' }], // a browser may ignore these two
    },
  },
  { files: ['scripts/**/*.{js,mjs}', 'runtime/**/*.js'], languageOptions: { globals: globals['shared-node-browser'] } },
  { files: ['shell/web/**/*.js'], languageOptions: { globals: globals.browser } },
];
