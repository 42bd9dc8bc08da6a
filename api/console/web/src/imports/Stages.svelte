<!-- Where the import of a file stands. -->
<script lang="ts">
  import { Steps, t } from '../office/kit'

  type Stage = 'file' | 'columns' | 'plan' | 'result'
  let { stages, stage, file }: { stages: Stage[]; stage: Stage; file?: string } = $props()
</script>

<div class="beside-main">
  <Steps steps={stages.map((one) => t(`stage.${one}`))} reached={stages.indexOf(stage)} label={t('steps')} done={t('done')} />
  <bdi class="note id">{file}</bdi>
</div>

<style>
  div { margin-bottom: var(--pad); text-align: end; }
</style>
