<!-- The manual's guide for the reader's role. The node serves it, so it needs no link. -->
<script lang="ts">
  import { session } from '../account/session.svelte'
  import { type Lang, lang, t } from '../lib/words.svelte'

  const pages = import.meta.glob<string>('../../../../../docs/guide/{officer,lists,oversight,fr/a*,pt/*}.md', { import: 'default' })
  type Guide = Partial<Record<Lang, string>>
  const border: Guide = { fr: 'fr/agent', en: 'officer', pt: 'pt/agente' }
  const office: Guide = { fr: 'fr/administrateur', en: 'lists' }
  const byRole: Record<string, Guide> = { administrator: office, keeper: office, auditor: { fr: 'fr/auditeur', en: 'oversight' } }

  const guide = $derived(byRole[session.me?.role ?? ''] ?? border)
  const language = $derived(guide[lang()] ? lang() : 'fr')
  const html = $derived(pages[`../../../../../docs/guide/${guide[language]}.md`]!())
</script>

<main id="content" class="wide">
  <h1>{t('menu.guide')}</h1>
  {#await html}
    <p role="status">{t('app.starting')}</p>
  {:then html}
    <!-- eslint-disable-next-line svelte/no-at-html-tags -- The build makes it from the project's own manual. -->
    <article lang={language}>{@html html}</article>
  {:catch}
    <p class="problem" role="alert">{t('nav.failed')}</p>
  {/await}
</main>

<style>
  article { max-width: 48rem; overflow-wrap: anywhere; }
  article :global {
    pre { white-space: pre-wrap; }
    ol, ul { padding-inline-start: 1.4rem; }
    table { width: 100%; border-collapse: collapse; table-layout: fixed; font-size: .9rem; }
    th, td { padding: .3rem; border-bottom: 1px solid var(--line); text-align: start; vertical-align: top; }
  }
</style>
