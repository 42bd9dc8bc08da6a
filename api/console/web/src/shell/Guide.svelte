<!-- The manual's guide to a screen. The node serves it, so it needs no link. -->
<script lang="ts">
  import { session } from '../account/session.svelte'
  import { type Lang, lang, t } from '../lib/words.svelte'

  // id is the address of the screen from which the reader came.
  let { id }: { id: string } = $props()
  const pages = import.meta.glob<string>('../../../../../docs/guide/{officer,fr/agent,pt/agente,console/*}.md', { import: 'default' })
  const border: Record<Lang, string> = { fr: 'fr/agent', en: 'officer', pt: 'pt/agente' }
  const screensByGuide = {
    border: ['search', 'shift', 'second', 'reports', 'manifest', 'objects'],
    keeper: ['entries', 'documents', 'imports'],
    administrator: ['nodes', 'partners', 'accounts'],
    auditor: ['log', 'cases', 'figures'],
  }
  const role = session.me?.role ?? ''
  const screenGuide = $derived(Object.entries(screensByGuide).find(([, screens]) => screens.includes(id))?.[0])
  /** Everybody reads the guide of their own role. An administrator may do the work of all, and gets the guide to the screen. */
  const guide = $derived((role === 'administrator' && screenGuide) || role)
  const file = $derived(guide in screensByGuide && guide !== 'border' ? `console/${guide}.${lang()}` : border[lang()])
  const html = $derived(pages[`../../../../../docs/guide/${file}.md`]!())

  function showPart(article: HTMLElement): () => void {
    // The frame first puts the focus on the page's heading.
    const frame = requestAnimationFrame(() => {
      const findPart = (screen: string) => article.querySelector<HTMLElement>(`[data-screens~="${CSS.escape(screen)}"]`)
      const part = findPart(id) ?? (role === 'supervisor' ? findPart('second') : null)
      part?.focus({ preventScroll: true })
      part?.scrollIntoView()
    })
    return () => cancelAnimationFrame(frame)
  }
</script>

<main id="content" class="wide">
  <h1>{t('menu.guide')}</h1>
  {#await html}
    <p role="status">{t('app.starting')}</p>
  {:then html}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <!-- eslint-disable-next-line svelte/no-at-html-tags -- The build makes it from the project's own manual. -->
    <article class="card" tabindex="0" {@attach showPart}>{@html html}</article>
  {:catch}
    <p class="problem" role="alert">{t('nav.failed')}</p>
  {/await}
</main>

<style>
  article { max-width: 52rem; padding: 0 1.2rem 1rem; overflow-wrap: anywhere; }
  @media screen and (min-width: 60rem) { article { max-height: calc(100vh - var(--header-height) - 6rem); overflow-y: auto; } }
  article :global {
    h2:is(h2) { margin: 1.2rem 0 .4rem; }
    ol, ul { padding-inline-start: 1.4rem; }
    table { width: 100%; border-collapse: collapse; table-layout: fixed; font-size: .9rem; }
    th, td { padding: .3rem; border-bottom: 1px solid var(--rule); text-align: start; vertical-align: top; }
  }
</style>
