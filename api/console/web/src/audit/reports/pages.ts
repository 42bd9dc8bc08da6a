import { onDestroy } from 'svelte'
import { printPage } from '../../stop/print'

/** Fits some sixty posts and a signature on one sheet. */
export const monthStyle = `<style>
  @page { size: A4; margin: 12mm 16mm }
  body { font: 8.5pt/1.2 sans-serif; color: #000 }
  h2 { margin: 0 0 3mm; font-size: 14pt }
  table { width: 100%; border-collapse: collapse; font: inherit }
  th, td { padding: 0 2mm; border-bottom: .2mm solid #999; text-align: end }
  th:first-child, th:nth-child(2) { text-align: start }
  tbody th { font-weight: 400 }
  tbody tr:last-child > * { border-top: .4mm solid; font-weight: 700 }
  p { margin: 2mm 0 }
  [hidden] { display: block; width: 80mm; height: 16mm; margin-inline-start: auto; padding: 1mm; border: .2mm solid }
</style>`

/** Returns a function that prints a page. The last one stays until its component goes. */
export function makePrinter(): (html: string) => void {
  let printing: AbortController | undefined
  onDestroy(() => printing?.abort())
  return (html) => {
    printing?.abort()
    printing = new AbortController()
    void printPage(html, printing.signal)
  }
}

/** Shows a page of the node as white paper. The console allows no inline style, so the page's becomes a constructed sheet. */
export function showPage(host: HTMLElement, html: string): void {
  const style = /<style>([^]*?)<\/style>/
  const sheet = new CSSStyleSheet()
  const paper = 'html { display: flow-root; background: #fff } body { margin: 1em auto } td, th, code { overflow-wrap: anywhere }'
  sheet.replaceSync((style.exec(html)?.[1] ?? '') + paper)
  const root = host.shadowRoot ?? host.attachShadow({ mode: 'open' })
  root.adoptedStyleSheets = [sheet]
  root.replaceChildren(new DOMParser().parseFromString(html.replace(style, ''), 'text/html').documentElement)
}
