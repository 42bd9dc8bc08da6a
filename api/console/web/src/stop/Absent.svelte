<!-- Closes the leads of a passenger who was referred in advance and never came. It is folded, so that no single touch closes them. -->
<script lang="ts">
  import type { VerdictForm } from '../lead/verdict.svelte'
  import Problem from '../ui/Problem.svelte'
  import { recordAbsence } from './absence'
  import { t } from './words'

  let { form }: { form: VerdictForm } = $props()
  let problem = $state.raw<unknown>(null)

  async function save() {
    problem = await recordAbsence(form)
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
