<script lang="ts">
  import { base64 } from '../../camera/photo'
  import { answer, api, Ask, Note, number, type Schemas, Sending, t } from '../../office/kit'
  import { cohort } from './det'

  /** Puts another calibration in force: first what would change is shown. */
  type Props = { previous: string; done: () => Promise<void>; close: () => void }
  let { previous, done, close }: Props = $props()
  const sending = new Sending()
  let file = $state.raw<File | null>(null)
  let change = $state.raw<Schemas['CalibrationChange'] | null>(null)

  function pick(e: Event & { currentTarget: HTMLInputElement }) {
    file = e.currentTarget.files?.[0] ?? null
    change = null
  }
  async function adopt(reason: string) {
    if (!file) return false
    const chosen = file
    const body = { file: await base64({ bytes: file }), previous, reason, dry_run: !change }
    const got = await sending.run([file.name, file.size, file.lastModified, previous, reason, !change], (key, signal) => answer(api.PUT('/v1/calibration', { params: { header: { 'Idempotency-Key': key } }, body, signal })))
    if (!got) return false
    if (got.dry_run) {
      if (file === chosen) change = got // else nobody has seen yet what the other one changes
      return false
    }
    void done()
    return true
  }
</script>

<Ask title={t('calibration.adopt')} go={t(change ? 'calibration.decide' : 'calibration.try')} {sending} submit={adopt} {close} reason={t('reason')} hint={t('reason.hint')}>
  <p>{t('calibration.adopt.help')}</p>
  <label class="button"><input type="file" class="unseen" onchange={pick} />{file?.name ?? t('file.choose')}</label>
  {#if change}<Note role="status">{t('calibration.change', { now: change.now.version, then: change.then.version, cohort: cohort(change.then), n: number(change.templates) })}</Note>{/if}
</Ask>
