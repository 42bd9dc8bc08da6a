<script lang="ts">
  import { t } from '../lib/words.svelte'
  import FromDocument from './FromDocument.svelte'
  import TextField from './TextField.svelte'
  import { traveller } from './traveller.svelte'

  let open = $state(Boolean(traveller.form.father || traveller.form.mother || traveller.form.place))
</script>

<details bind:open>
  <summary>{t('person.more')}</summary>
  <TextField field="father" />
  <TextField field="mother" />
  <FromDocument field="parents" bind:marked={traveller.form.fromDocument} />
  <TextField field="place" />
  <p class="hint">{t('person.place.hint')}</p>
  <FromDocument field="birth_place" bind:marked={traveller.form.fromDocument} />
</details>
