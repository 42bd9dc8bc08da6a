<script lang="ts">
  import { answer, api, type Schemas } from '../lib/api'
  import Ask from '../office/parts/Ask.svelte'
  import Input from '../office/parts/Input.svelte'
  import { Sending } from '../office/send.svelte'
  import { t } from '../office/words'

  let { post, changed }: { post: Schemas['EdgePost']; changed: () => Promise<void> } = $props()
  const sending = new Sending()
  const title = $derived(t('fleet.phone.of', { name: post.name }))
  let isOpen = $state(false)
  let phone = $state('')

  function openDialog() {
    phone = post.phone ?? ''
    isOpen = true
  }
  async function savePhone() {
    const request = { params: { path: { post: post.name } }, body: { phone: phone.trim() } }
    const isSaved = await sending.run(request, async (_, signal) => {
      await answer(api.PATCH('/v1/edge-posts/{post}', { ...request, signal }))
      return true
    })
    if (isSaved) void changed()
    return !!isSaved
  }
</script>

<button type="button" aria-label={title} onclick={openDialog}>{t('fleet.phone')}</button>
{#if isOpen}
  <Ask {title} go={t('edit.save')} {sending} submit={savePhone} close={() => (isOpen = false)}>
    <Input label={t('fleet.phone')} at="/phone" bind:value={phone} maxlength={64} inputmode="tel" />
  </Ask>
{/if}
