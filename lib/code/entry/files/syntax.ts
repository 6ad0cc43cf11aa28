export * from '../../source/syntax.ts';
