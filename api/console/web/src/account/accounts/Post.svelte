<!-- A field for a post, which offers the known ones and says when a name is new. -->
<script lang="ts">
  import { Input, t } from '../../office/kit'
  import { isSameOffice, readOffices } from '../../office/services'

  type Props = { label: string; value: string; hint?: string; maxlength?: number }
  let { label, value = $bindable(), hint, maxlength = 64 }: Props = $props()
  const list = $props.id()
  let known = $state.raw<string[]>([])
  void readOffices().then(({ posts }) => (known = posts), () => {}) // Without the list a post can still be typed.
  const isNew = $derived(known.length > 0 && value.trim() !== '' && !known.some((name) => isSameOffice(name, value)))
</script>

<Input {label} at="/post" bind:value {maxlength} {list} hint={isNew ? t('offices.new') : hint} />
<datalist id={list}>{#each known as name (name)}<option value={name}></option>{/each}</datalist>
