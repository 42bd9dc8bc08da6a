<script lang="ts">
  import { moment, type Schemas, t } from '../../office/kit'

  /** Tells who took a copy of the list lately, and why. */
  let { notices = [] }: { notices?: Schemas['ExportNotice'][] | undefined } = $props()

  function describe(n: Schemas['ExportNotice']) {
    const by = n.authority ? `${n.by} (${n.authority})` : n.by
    const form = [n.format, n.photos && t('export.notice.photos'), n.encrypted && t('export.notice.encrypted')].filter(Boolean)
    return `${t('export.notice', { when: moment(n.at), by, n: n.entries })} (${form.join(', ')}).`
  }
</script>

{#if notices.length}
  <section class="panel" aria-label={t('export.recent')}>
    <h2>{t('export.recent')}</h2>
    <ul>
      {#each notices as notice, i (i)}<li>{describe(notice)} <q><bdi>{notice.reason}</bdi></q></li>{/each}
    </ul>
  </section>
{/if}
