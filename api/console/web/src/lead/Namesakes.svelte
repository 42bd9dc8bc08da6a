<script lang="ts">
  import type { VerdictForm } from './verdict.svelte'
  import Verdict from './Verdict.svelte'
  import Warnings from './Warnings.svelte'

  // How the referrals of unsettled namesakes stand. The node tells of an entry only once the second line has confirmed.
  let { forms }: { forms: VerdictForm[] } = $props()
  // Referrals that merely wait all read the same, so the first stands for the others.
  const shown = $derived(forms.filter((form, i) => !i || form.answer || form.problem || form.attachment === 'failed'))
</script>

{#each shown as form (form)}
  {#if form.treated || form.sending || form.problem}
    <div class="card namesake">
      {#if form.record?.entry_name}<h2><bdi>{form.record.entry_name}</bdi></h2>{/if}
      <Warnings warrants={[{ record: form.record }]} />
      <Verdict {form} concealed />
    </div>
  {/if}
{/each}
