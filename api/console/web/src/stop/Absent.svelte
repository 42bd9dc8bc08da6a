<!-- Closes the leads of a passenger who was referred in advance and never came. It is folded, so that no single touch closes them. -->
<script lang="ts">
  import type { VerdictForm } from '../lead/verdict.svelte'
  import Problem from '../ui/Problem.svelte'
  import { t } from './words'

  let { form }: { form: VerdictForm } = $props()
  let problem = $state.raw<unknown>(null)

  async function save() {
    if (form.sending) return
    const shown = form // This component is gone once the verdict is taken.
    shown.choose('inconclusive')
    shown.grounds = []
    await shown.give(true)
    // A refusal is shown here alone, and leaves no verdict chosen in the form.
    problem = shown.problem
    shown.problem = null
    shown.verdict = ''
  }
</script>

<details>
  <summary>{t('absent.ask')}</summary>
  <p class="hint">{t('absent.help')}</p>
  <button type="button" aria-disabled={form.sending} onclick={save}>{t(form.sending ? 'verdict.sending' : 'absent.save')}</button>
  <Problem of={problem} />
</details>

<style>
  @media print {
    details { display: none; }
  }
</style>
