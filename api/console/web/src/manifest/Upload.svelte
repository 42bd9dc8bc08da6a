<script lang="ts">
  import { Icon, moment, Problem } from '../shell/kit'
  import { screening, usualReason } from './screening.svelte'
  import { t } from './words'

  function choose(e: Event & { currentTarget: HTMLInputElement }) {
    screening.file = e.currentTarget.files?.[0] ?? screening.file
    screening.obstacle = ''
    screening.problem = screening.earlier = undefined
    e.currentTarget.value = '' // The same file can be chosen again after it was corrected.
  }

  function submit(e: SubmitEvent) {
    e.preventDefault()
    void screening.start()
  }
</script>

<form onsubmit={submit}>
  <p>{t('manifest.help')}</p>
  <div class="field">
    <label class="button">
      <input type="file" class="unseen" onchange={choose} disabled={screening.running} aria-describedby="manifest-file" />
      {t('file.choose')}
    </label>
    <p id="manifest-file" class={{ hint: !screening.file }}>
      {#if screening.file}<strong><bdi>{screening.file.name}</bdi></strong>{:else}{t('manifest.formats')}{/if}
    </p>
  </div>
  <div class="field">
    <label for="manifest-reason">{t('why.reason')}</label>
    <input id="manifest-reason" bind:value={screening.reason} placeholder={usualReason()} minlength="3" maxlength="500" autocomplete="off"
      aria-describedby="manifest-reason-more" />
    <p class="hint" id="manifest-reason-more">{t('manifest.reason.hint')}</p>
  </div>
  <div class="field">
    <label for="manifest-order">{t('manifest.order')}</label>
    <select id="manifest-order" bind:value={screening.dateOrder}>
      {#each ['', 'dmy', 'mdy'] as const as order (order)}<option value={order}>{t(`manifest.order.${order || 'auto'}`)}</option>{/each}
    </select>
  </div>
  {#if screening.obstacle}<p class="problem" role="alert"><Icon /> {t(`manifest.${screening.obstacle}`)}</p>{/if}
  <Problem of={screening.problem} />
  {#if screening.earlier}
    <fieldset class="actions" tabindex="-1" {@attach (question) => question.focus()}>
      <legend>{t('manifest.known', { at: moment(screening.earlier) })}</legend>
      <button type="button" onclick={() => screening.start(false)}>{t('manifest.known.no')}</button>
      <button type="button" onclick={() => screening.start(true)}>{t('manifest.known.yes')}</button>
    </fieldset>
  {:else}
    <button class="main" aria-disabled={screening.running}>{t(screening.running ? 'verdict.sending' : 'manifest.start')}</button>
  {/if}
  {#if screening.running}<button type="button" class="quiet" onclick={() => screening.stop()}>{t('interrupt')}</button>{/if}
</form>
