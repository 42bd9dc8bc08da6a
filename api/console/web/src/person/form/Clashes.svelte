<script lang="ts" module>
  import type { Line } from '../told'

  /** A field that two people changed differently. */
  export type Clash = { field: string; label: string; mine: Line[]; theirs: Line[] }
</script>

<script lang="ts">
  import { Lines, t } from '../../office/kit'
  import type { Choices } from './merge'

  let { of, choose }: { of: Clash[]; choose: (choice: Choices) => void } = $props()
</script>

<section class="panel">
  <h2 tabindex="-1" {@attach (title) => title.focus()}>{t('clash.title')}</h2>
  <p>{t('clash.help')}</p>
  {#each of as clash (clash.field)}
    <fieldset>
      <legend>{clash.label}</legend>
      {#each ['mine', 'theirs'] as const as side (side)}
        <button type="button" onclick={() => choose({ [clash.field]: side })}>
          <span class="note">{t(`clash.${side}`)}</span> <Lines lines={clash[side]} />
        </button>
      {/each}
    </fieldset>
  {/each}
</section>

<style>
  fieldset { display: grid; grid-template-columns: 1fr 1fr; gap: .6rem; margin-top: .6rem; }
  button { flex-direction: column; gap: 0; overflow-wrap: anywhere; }
</style>
