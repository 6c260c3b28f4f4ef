// What a game may draw and bind by itself. Its own Page/look.js replaces this file, and leaves out what it does not need.
/** @type {import('./hooks.js').Look} */
export default {};
