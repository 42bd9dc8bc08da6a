// Imported together, the two become one file, which the first paint waits for.
import './app.css'
import '../shell/shell.css'

export type Theme = 'auto' | 'light' | 'dark'

/** The display chosen on this device; given one, chooses it. */
export function theme(choose?: Theme): Theme {
  if (choose) localStorage.setItem('theme', choose)
  const now = (localStorage.getItem('theme') ?? 'auto') as Theme
  document.documentElement.dataset.theme = now
  return now
}
