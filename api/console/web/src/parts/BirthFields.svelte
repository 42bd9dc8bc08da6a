<script lang="ts">
  import { traveller } from '../traveller.svelte'
  import { t } from '../words.svelte'

  // The traveller's date of birth. With required, the year must be given.
  let { hint, required = false }: { hint: string; required?: boolean } = $props()
</script>

<fieldset class="birth">
  <legend>{t('person.birth')}</legend>
  {#each ['day', 'month', 'year'] as const as field (field)}
    {@const isYear = field === 'year'}
    <div>
      <label for={field}>{t(`person.${field}`)}</label>
      <input id={field} bind:value={traveller[field]} inputmode="numeric" maxlength={isYear ? 4 : 2} autocomplete="off"
        required={required && isYear} aria-describedby={isYear ? 'birth-more' : undefined}
        aria-invalid={traveller.goodBirth ? undefined : 'true'} />
    </div>
  {/each}
  <p class={traveller.goodBirth ? 'hint' : 'wrong'} id="birth-more">{traveller.goodBirth ? hint : t('person.badbirth')}</p>
</fieldset>
