<!-- Which list the file is an edition of, and what that list remembers. -->
<script lang="ts">
  import { date, Input, translateField, type Schemas, t, word } from '../office/kit'
  import type { Upload } from './upload.svelte'

  let { upload, reading }: { upload: Upload; reading: Schemas['ListReading'] } = $props()
  const sources = $derived(reading.sources ?? [])
  const { proposal } = $derived(reading)
  const proposed = $derived(!proposal ? t('edition.any') : proposal.size ? proposal.name : t('edition.new', { name: proposal.name }))
  const others = $derived(sources.filter((name) => name !== proposal?.name))
  const options = $derived([['', proposed] as const, ...others.map((name) => [name, name] as const)])
  const isKnown = $derived(!!(upload.knownSource || proposal?.size) && !upload.newSource.trim())
  const why = $derived(proposal && t(proposal.size ? 'edition.found' : 'edition.unknown', { n: proposal.common, size: proposal.size }))
  const recalled = $derived(describeSettings(reading.recalled ?? {}))

  function describeValue(key: string, value: string): string {
    const setting = upload.kind.listSettings().find((one) => one.key === key)
    return setting?.isDate ? date(value.slice(0, 10)) : (setting?.options?.find(([code]) => code === value)?.[1] ?? value)
  }

  const pair = (name: string, value: string) => t('source.pair', { name, value })

  function describeSettings(s: Schemas['SourceSettings']): string[] {
    const answers = Object.keys(s.answers ?? {}).length
    return [
      ...Object.entries(s.set ?? {}).map(([key, value]) => pair(translateField(key), describeValue(key, value))),
      ...Object.entries(s.columns ?? {}).map(([header, field]) => pair(header, translateField(field))),
      ...Object.entries(s.values ?? {}).map(([text, meaning]) => pair(text, meaning)),
      ...(s.only ?? []).map((filter) => pair(t('import.persons'), filter)),
      ...(s.sheets ?? []).map((name) => pair(t('import.sheet'), name)),
      s.all ? t('import.persons.all') : '',
      s.all_sheets ? t('import.sheet.all') : '',
      s.date_order ? word('import.read', s.date_order) : '',
      answers ? t('source.answers', { n: answers }) : '',
    ].filter(Boolean)
  }

  const chooseSource = (name: string) => ((upload.newSource = ''), upload.readSource(name, upload.forget))
  const chooseMemory = (choice: string) => upload.readSource(upload.knownSource, choice === 'forget')
</script>

<div class="panel">
  <div class="grid">
    <Input label={t('edition.of')} at="/sources" {options} hint={why} bind:value={() => upload.knownSource, chooseSource} />
    <Input label={t('edition.name')} at="/source" bind:value={upload.newSource} hint={t('edition.hint')} maxlength={200} />
    {#if isKnown}
      <Input label={t('edition.holds')} at="/partial" options={[['', t('edition.whole')], ['partial', t('edition.partial')]]}
        bind:value={() => (upload.partial ? 'partial' : ''), (choice) => (upload.partial = choice === 'partial')} />
      <Input label={t('source.settings')} at="/forget" options={[['', t('source.use')], ['forget', t('source.forget')]]}
        bind:value={() => (upload.forget ? 'forget' : ''), chooseMemory} />
    {/if}
  </div>
  {#if recalled.length}<ul class="note">{#each recalled as text, i (i)}<li><bdi>{text}</bdi></li>{/each}</ul>{/if}
</div>
