// Keeps the keyboard's place when the element that has the focus moves or goes away.

/**
 * The last element outside a dialog that had the focus, and then what stands in for it: the menu of its row, and its card.
 *
 * @type {(Element | null | undefined)[]}
 */
let places = [];

/** @param {() => void} draw */
export function keepingFocus(draw) {
  const focused = document.activeElement;
  if (!document.querySelector('dialog[open]')) {
    const menu = focused?.closest('tr, li')?.querySelector('.menu > button');
    places = focused === document.body ? [] : [focused, menu, focused?.closest('.card') ?? document.getElementById('services')];
  }
  draw();
  focusFirst([focused, ...places]);
}

/** A dialog that closes returns the focus only if its opener is still there. */
export function refocus() {
  focusFirst(places);
}

/** @param {typeof places} candidates */
function focusFirst(candidates) {
  for (const each of candidates) {
    if (document.activeElement === document.body && each instanceof HTMLElement && each !== document.body) {
      each.focus({ preventScroll: true });
    }
  }
}
