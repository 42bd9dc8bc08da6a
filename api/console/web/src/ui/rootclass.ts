/** Gives the page's root a class, and returns the function that removes it. It stands in for :has(), which Chrome 100 lacks. */
export function addRootClass(name: string) {
  document.documentElement.classList.add(name)
  return () => document.documentElement.classList.remove(name)
}
