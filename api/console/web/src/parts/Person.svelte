<script lang="ts">
  import { traveller } from '../traveller.svelte'
  import { t } from '../words.svelte'
  import BirthFields from './BirthFields.svelte'
  import TextField from './TextField.svelte'

  let open = $state(Boolean(traveller.father || traveller.mother || traveller.place))
</script>

<TextField field="name" />
<BirthFields hint={t('person.birth.hint')} />
<TextField field="number" />
<details bind:open>
  <summary>{t('person.more')}</summary>
  {#each ['father', 'mother', 'place'] as const as field (field)}<TextField {field} />{/each}
  <p class="hint">{t('person.place.hint')}</p>
</details>
