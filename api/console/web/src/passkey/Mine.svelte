<script lang="ts">
  import { onMount } from 'svelte'
  import { answer, api, Problem, type Schemas } from '../shell/kit'
  import Add from './Add.svelte'
  import List from './List.svelte'
  import './passkey.css'
  import { t } from './words'

  let { close }: { close: () => void } = $props()
  let dialog: HTMLDialogElement
  let items = $state.raw<Schemas['Passkey'][] | null>(null)
  let told = $state('')
  let failure = $state.raw<unknown>(null)

  onMount(() => {
    dialog.showModal()
    void look()
  })
  /** Reads the passkeys once a change is done, and then says so. */
  async function look(then = '', change?: Promise<unknown>) {
    try {
      await change
      items = (await answer(api.GET('/v1/me/passkeys'))).items
      told = then
      failure = null
    } catch (e) {
      failure = e
    }
  }
  const remove = (k: Schemas['Passkey']) =>
    look(t('passkey.removed'), answer(api.DELETE('/v1/me/passkeys/{passkey}', { params: { path: { passkey: k.id } } })))
</script>

<dialog bind:this={dialog} onclose={close} aria-labelledby="passkeys-title" class="own">
  <h2 id="passkeys-title">{t('passkey.mine')}</h2>
  <p>{t('passkey.what')}</p>
  {#if items}<List {items} {remove} />{/if}
  <p class="fine" role="status">{told}</p>
  <Problem of={failure} />
  <Add done={() => look(t('passkey.done'))} />
  <p class="row"><button type="button" onclick={() => dialog.close()}>{t('close')}</button></p>
</dialog>
