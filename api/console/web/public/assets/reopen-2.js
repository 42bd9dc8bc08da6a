// Tells a browser that is too old so, which is why this file is written in ES5. In other browsers it opens the page anew when
// its scripts or its style did not come: a tablet that changes networks loses what it was loading.
// The device keeps this file for good, so another content needs another name.
var pauses = [1, 2, 4, 8, 16, 32] // seconds

function look() {
  // throwIfAborted came with Chrome 100.
  if (!window.AbortSignal || !AbortSignal.prototype.throwIfAborted || !window.HTMLDialogElement) {
    document.getElementById('app').style.display = 'none'
    document.getElementById('outdated').removeAttribute('hidden')
    return
  }
  if ('opened' in document.documentElement.dataset && document.styleSheets.length) return
  var tries = (history.state && history.state.tries) || 0
  if (tries === pauses.length) return
  setTimeout(function () {
    history.replaceState({ tries: tries + 1 }, '')
    location.reload()
  }, pauses[tries] * 1000)
}
if (document.readyState === 'complete') look()
else addEventListener('load', look)
