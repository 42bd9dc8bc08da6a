<script lang="ts">
  import { type Schemas, Steps, t, to } from '../../office/kit'

  /** The first day's steps. The first one that is not done says how to do it. */
  let { done, hide }: { done: Schemas['FirstSteps']; hide: () => void } = $props()
  const steps = [
    { name: 'accounts', links: [['start.accounts.go', to('accounts')]] },
    { name: 'list', links: [['start.list.import', to('imports')], ['start.list.write', to('entries', 'new')]] },
    { name: 'search', links: [['start.search.go', to('search')]] },
  ] as const
  const next = $derived(steps.find((step) => !done[step.name]))
</script>

<aside class="first-steps" aria-label={t('start.title')}>
  <div>
    <strong>{t('start.title')}</strong>
    <Steps label={t('start.title')} done={t('start.done')} steps={steps.map((step) => t(`start.${step.name}`))}
      reached={next ? steps.indexOf(next) : steps.length} />
  </div>
  <p aria-live="polite">{t(next ? `start.${next.name}.help` : 'start.ready')}</p>
  <div>
    {#each next?.links ?? [] as [words, address] (words)}<a class="button" href={address}>{t(words)}</a>{/each}
    <button type="button" class="quiet" onclick={hide}>{t('start.hide')}</button>
  </div>
</aside>

<style>
  aside { width: min(100% - 1.5rem, 74.5rem); margin: var(--pad) auto 0; padding: var(--gap) 1rem; border-radius: var(--radius-card); }
  aside { background: var(--calm-back); }
  aside > div { display: flex; flex-wrap: wrap; gap: .3rem 1.2rem; align-items: center; }
  aside :global(ol) { flex: 0 1 40rem; }
</style>
