<script lang="ts">
  import { session } from '../account/session.svelte'
  import Add from './Add.svelte'
  import { t } from './words'
</script>

<main class="narrow">
  <h1>{t('passkey.due')}</h1>
  <p>{t('passkey.due.why')}</p>
  <Add done={() => session.again()} />
  <p class="row"><button type="button" class="quiet" onclick={() => session.leave()}>{t('menu.leave')}</button></p>
</main>
