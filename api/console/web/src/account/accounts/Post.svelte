<!-- A field for a post, which offers the known ones and says when a name is new or is another spelling of one. -->
<script lang="ts">
  import { Input, t } from '../../office/kit'
  import { isSameOffice, readOffices } from '../../office/services'

  type Props = { label: string; value: string; hint?: string; maxlength?: number }
  let { label, value = $bindable(), hint, maxlength = 64 }: Props = $props()
  const list = $props.id()
  let known = $state.raw<string[]>([])
  void readOffices().then(({ posts }) => (known = posts), () => {}) // Without the list a post can still be typed.
  const same = $derived(known.find((name) => isSameOffice(name, value)))
  const isUnlisted = $derived(known.length > 0 && value.trim() !== '' && same !== value.trim())
  const doubt = $derived(same ? t('offices.same', { name: same }) : t('offices.new'))
</script>

<Input {label} at="/post" bind:value {maxlength} {list} hint={isUnlisted ? doubt : hint} />
<datalist id={list}>{#each known as name (name)}<option value={name}></option>{/each}</datalist>
