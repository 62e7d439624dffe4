import type { Router } from 'express';
import type { Routes } from '../../core/api/rest/handlers';
import { attemptRef } from '../../core/api/rest/requests';

export function addEventRoutes(
  router: Router,
  { read, runEvents }: Routes,
): void {
  router.get(
    '/workloads/:cluster/:namespace/:name/attempts/:attempt/events',
    read(async (req, caller) => ({
      items: await runEvents.list(attemptRef(req), caller),
    })),
  );
}
