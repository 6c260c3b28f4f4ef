import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  { files: ['**/Page/**'], languageOptions: { globals: globals.browser } },
  { ignores: ['**/Page/**'], languageOptions: { globals: globals.node } },
];
