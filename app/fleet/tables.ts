// Creates Haywire's own tables; pg-boss creates the queue's. New versions only add columns, so that machines with
// different versions can share a database.
import type { Queries } from './database.ts'

/**
 * The advisory lock, with an arbitrary number, lets one client at a time create the tables. `create schema if not
 * exists` would need the CREATE privilege on the database even if the schema exists.
 */
const script = `
  begin;
  select pg_advisory_xact_lock(4895411);
  do $$ begin if to_regnamespace('haywire') is null then create schema haywire; end if; end $$;
  create table if not exists haywire.lab (
    name text primary key,
    epoch integer not null default 0,
    holder text,
    doing text,
    since timestamptz,
    held_until timestamptz,
    booked_by text,
    booked_until timestamptz,
    unfit text,
    rests_until timestamptz,
    left_behind jsonb,
    used timestamptz not null default now()
  );
  create table if not exists haywire.at_work (
    job uuid primary key,
    worker text not null,
    begun timestamptz not null default now()
  );
  create table if not exists haywire.uptime (
    single boolean primary key default true,
    since timestamptz not null default now(),
    seen timestamptz not null default now()
  );
  delete from haywire.at_work where begun < now() - interval '60 days';
  delete from haywire.lab
    where used < now() - interval '60 days' and left_behind is null and coalesce(booked_until, now()) <= now();
  commit`

export async function makeTables(queries: Queries): Promise<void> {
  await queries.executeSql(script)
}

export async function hasSchema(queries: Queries, name: string): Promise<boolean> {
  const { rows } = await queries.executeSql('select 1 from pg_namespace where nspname = $1', [name])
  return rows.length > 0
}
