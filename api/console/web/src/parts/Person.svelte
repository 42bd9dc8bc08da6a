<script lang="ts">
  import { traveller } from '../traveller.svelte'
  import { t } from '../words.svelte'

  let open = $state(Boolean(traveller.father || traveller.mother || traveller.place))
</script>

<div class="field">
  <label for="name">{t('person.name')}</label>
  <input id="name" bind:value={traveller.name} maxlength="200" autocomplete="off" autocapitalize="words" spellcheck="false" dir="auto" />
</div>
<fieldset class="birth">
  <legend>{t('person.birth')}</legend>
  <div><label for="day">{t('person.day')}</label><input id="day" bind:value={traveller.day} inputmode="numeric" maxlength="2" autocomplete="off" aria-invalid={traveller.goodBirth ? undefined : 'true'} /></div>
  <div><label for="month">{t('person.month')}</label><input id="month" bind:value={traveller.month} inputmode="numeric" maxlength="2" autocomplete="off" aria-invalid={traveller.goodBirth ? undefined : 'true'} /></div>
  <div><label for="year">{t('person.year')}</label><input id="year" bind:value={traveller.year} inputmode="numeric" maxlength="4" autocomplete="off" aria-describedby="birth-more" aria-invalid={traveller.goodBirth ? undefined : 'true'} /></div>
  <p class={traveller.goodBirth ? 'hint' : 'wrong'} id="birth-more">{t(traveller.goodBirth ? 'person.birth.hint' : 'person.badbirth')}</p>
</fieldset>
<div class="field">
  <label for="number">{t('person.number')}</label>
  <input id="number" bind:value={traveller.number} maxlength="120" autocomplete="off" autocapitalize="characters" spellcheck="false" />
</div>
<details bind:open>
  <summary>{t('person.more')}</summary>
  {#each ['father', 'mother', 'place'] as const as field (field)}
    <div class="field">
      <label for={field}>{t(`person.${field}`)}</label>
      <input id={field} bind:value={traveller[field]} maxlength="200" autocomplete="off" autocapitalize="words" spellcheck="false" dir="auto" />
    </div>
  {/each}
  <p class="hint">{t('person.place.hint')}</p>
</details>
