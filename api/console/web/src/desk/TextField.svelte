<script lang="ts">
  import { t } from '../lib/words.svelte'
  import { traveller } from './traveller.svelte'

  // One line of text about the traveller.
  let { field }: { field: 'name' | 'number' | 'father' | 'mother' | 'place' } = $props()
  const isNumber = $derived(field === 'number')
</script>

<div class="field">
  <label for={field}>{t(`person.${field}`)}</label>
  <input id={field} bind:value={traveller.form[field]} maxlength={isNumber ? 120 : 200} autocomplete="off"
    autocapitalize={isNumber ? 'characters' : 'words'} spellcheck="false" dir="auto" />
</div>
