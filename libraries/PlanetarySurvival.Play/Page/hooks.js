// The game's look, with the defaults for what it leaves out. A body has an id, a type or an item, a centre, a shape and its components.
import own from './look.js';

/**
 * @typedef {object} Look
 * @property {boolean} [showsComponents] Whether the components are listed at first. V switches that.
 * @property {() => void} [begin] Called at each login.
 * @property {(world: any) => void} [show] Called for each frame.
 * @property {(body: any) => any} [figureOf] An Object3D with a method show(body); nothing for the standard shape.
 * @property {(figure: any, body: any) => void} [animate] Called for each frame and each standard shape.
 * @property {(body: any) => any[]} [notesOf] What follows the name of the body at the crosshair.
 * @property {(command: string, aimed: any, selected: any) => boolean} [command] True if it has handled 'dig', 'use' or 'strike'.
 * @property {(action: string, refusal: string) => string | undefined} [explain] Why the game has refused its action, and the way on.
 */

/** @type {Look} */
export const look = own;
