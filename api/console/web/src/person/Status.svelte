<script lang="ts">
  import { type Schemas, t, Tag } from '../office/kit'

  let { of }: { of: Schemas['EntryStatus'] } = $props()
  const tones = { active: 'calm', draft: 'warn', suspended: 'warn', withdrawn: 'plain', expired: 'plain' } as const
</script>

<Tag tone={tones[of]}>{t(`status.${of}`)}</Tag>
