<!-- The buttons that break the country and mend it. -->
<script lang="ts">
  import { Plug, Power, PowerOff, Unplug } from 'lucide'
  import Icon from '../src/ui/Icon.svelte'
  import { visit } from './visit.svelte'
  import { t } from './words'

  const switches = $derived([
    visit.state?.is_cut ? (['mend', Plug] as const) : (['cut', Unplug] as const),
    visit.state?.is_killed ? (['revive', Power] as const) : (['kill', PowerOff] as const),
  ])
</script>

{#each switches as [action, icon], i (i)}
  <button type="button" class={{ broken: action === 'mend' || action === 'revive' }} aria-disabled={visit.isBusy}
    onclick={() => visit.run(action)}><Icon of={icon} /> {t(`demo.${action}`)}</button>
{/each}

<style>
  button.broken { border-color: var(--amber); background: var(--amber); color: #2b1d00; }
</style>
