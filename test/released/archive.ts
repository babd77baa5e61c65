// Packs and unpacks what was recorded from a release.
import { execFileSync } from 'node:child_process'
import { mkdirSync, rmSync } from 'node:fs'
import { resolve } from 'node:path'

/** Replaces the folder with an archive, which is the same for the same content. */
export function pack(folder: string, archive: string): void {
  execFileSync('tar', ['--sort=name', '--mtime=@0', '--owner=0', '--group=0', '-czf', archive, '-C', folder, '.'])
  rmSync(folder, { recursive: true })
}

/** `archive` is relative to this file. */
export function unpack(archive: string, folder: string): void {
  mkdirSync(folder, { recursive: true })
  execFileSync('tar', ['-xzf', resolve(import.meta.dirname, archive), '-C', folder])
}
