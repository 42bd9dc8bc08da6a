/** Tells `public/assets/reopen-2.js` that the scripts are here; imported before all others. */
document.documentElement.dataset.opened = ''
