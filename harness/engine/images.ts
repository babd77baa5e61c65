// Images are built once per content: the tag is the content's digest, so a second run builds nothing.
import type { BaseImage } from './base.ts'
import { folderDigest, labels, type Engine } from './engine.ts'

export interface ImagePlan {
  /** how the tags of all images of its system begin: only those make room for each other */
  family: string
  tag: string
  /** moves to the content that was asked for last */
  latest: string
  content: string
  folder: string
  args: Record<string, string>
}

/** The image of a system's nodes, made of a folder with a Dockerfile; it has one tag for each content. */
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

/** Removes a family's images of earlier contents but one; what a container still uses stays. */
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
 * The present content, and the one before, for going back and forth; of contents in the order of their images' age,
 * newest first. A build from the cache is as old as its first build.
 */
export function keptContents(contents: (string | undefined)[], present: string): string[] {
  const before = contents.find(content => content !== undefined && content !== present)
  return before === undefined ? [present] : [present, before]
}
