<!-- Counts this country's stored entries by legal basis and by age, as a data protection authority asks. -->
<script lang="ts">
  import { answer, api, type Schemas } from '../../lib/api'
  import Shown from '../../office/parts/Shown.svelte'
  import { Reading } from '../../office/read.svelte'
  import { t } from '../../office/words'

  const inventory = new Reading<Schemas['Inventory']>(() => answer(api.GET('/v1/inventory')))
</script>

<details ontoggle={(event) => event.currentTarget.open && inventory.look()}>
  <summary>{t('inventory.title')}</summary>
  <Shown of={inventory}>
    {#snippet children({ by_legal_basis, by_age })}
      <ul>
        {#each Object.entries(by_legal_basis) as [basis, n] (basis)}
          <li><bdi>{basis || t('inventory.rare')}</bdi> · {n}</li>
        {/each}
      </ul>
      <ul>
        {#each by_age as n, years (years)}
          <li>{t('inventory.age', { from: years, to: years + 1 })} · {n}</li>
        {/each}
      </ul>
    {/snippet}
  </Shown>
</details>
