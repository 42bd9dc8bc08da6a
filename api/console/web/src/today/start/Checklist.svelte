<script lang="ts">
  import type { Schemas } from '../../lib/api'
  import { t } from '../../office/words'
  import { to } from '../../shell/route.svelte'
  import './start.css'

  /** The first day's steps. The first one that is not done says how to do it. */
  let { done, hide }: { done: Schemas['FirstSteps']; hide: () => void } = $props()
  const steps = [
    { name: 'accounts', links: [['start.accounts.go', to('accounts')]] },
    { name: 'list', links: [['start.list.import', to('entries', 'import')], ['start.list.write', to('entries', 'new')]] },
    { name: 'search', links: [['start.search.go', to('search')]] },
  ] as const
  const next = $derived(steps.find((step) => !done[step.name]))
</script>

<aside class="first-steps" aria-label={t('start.title')}>
  <div>
    <strong>{t('start.title')}</strong>
    <ol>
      {#each steps as step, i (step.name)}
        <li class:fine={done[step.name]} aria-current={step === next ? 'step' : undefined}>
          <span aria-hidden="true">{done[step.name] ? '✓' : `${i + 1}.`}</span>
          {t(`start.${step.name}`)}{#if done[step.name]}<span class="unseen">{t('start.done')}</span>{/if}
        </li>
      {/each}
    </ol>
  </div>
  <p aria-live="polite">{t(next ? `start.${next.name}.help` : 'start.ready')}</p>
  <div>
    {#each next?.links ?? [] as [words, address] (words)}<a class="button" href={address}>{t(words)}</a>{/each}
    <button type="button" class="quiet" onclick={hide}>{t('start.hide')}</button>
  </div>
</aside>
