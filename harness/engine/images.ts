// Builds each image once. Its tag is a digest of its content, so a second run builds nothing.
import type { BaseImage } from './base.ts'
import { folderDigest } from './archives.ts'
import { labels, type Engine } from './engine.ts'

export interface ImagePlan {
  /** the tag prefix of all images of its system; a build prunes only older images with this prefix */
  family: string
  tag: string
  /** a tag that points to the most recently requested content */
  latest: string
  content: string
  folder: string
  args: Record<string, string>
}

/** The plan for a system's node image, built from the Dockerfile in `folder`. */
export function imageOf(system: string, folder: string, base: BaseImage): ImagePlan {
  const content = folderDigest(folder, base.id)
  const family = `haywire/${system}-`
  return {
    family,
    tag: `${family}node:${content}`,
    latest: latestTag(system),
    content,
    folder,
    args: { BASE: base.tag },
  }
}

export function latestTag(system: string): string {
  return `haywire/${system}-node:latest`
}

export async function ensureImage(
  engine: Engine,
  { family, tag, latest, content, folder, args }: ImagePlan,
  say: (line: string) => void,
): Promise<void> {
  if (!(await engine.hasImage(tag))) {
    say(`building the image ${tag} (once for this content)`)
    await engine.buildImage(tag, folder, { args, content, say })
    await prune(engine, family, content)
  }
  await engine.tagImage(tag, latest)
}

/** Removes a family's images except the current and the previous one. Images that are in use stay. */
async function prune(engine: Engine, family: string, present: string): Promise<void> {
  const images = (await engine.images()).filter(({ tags }) => tags.some(tag => tag.startsWith(family)))
  const kept = keptContents(
    images.map(image => image.labels[labels.content]),
    present,
  )
  for (const image of images) {
    const content = image.labels[labels.content]
    if (content && !kept.includes(content)) await engine.removeImage(image.id).catch(() => undefined)
  }
}

/**
 * The digests to keep: the current one, and the previous one for switching back. `contents` is sorted newest first,
 * where an image built from the cache has the age of its first build.
 */
export function keptContents(contents: (string | undefined)[], present: string): string[] {
  const before = contents.find(content => content !== undefined && content !== present)
  return before === undefined ? [present] : [present, before]
}
